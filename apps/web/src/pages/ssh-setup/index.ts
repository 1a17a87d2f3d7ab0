export { SetupNodes } from './SetupNodes.tsx'
export { SetupTerminal } from './SetupTerminal.tsx'
export { SshSetup } from './SshSetup.tsx'
export { useSshSetup } from './use-ssh-setup.ts'
