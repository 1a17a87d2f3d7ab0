export { LazyScreenView } from './LazyScreenView.ts'
export { TerminalKeys } from './TerminalKeys.tsx'
export { useTerminal } from './use-terminal.ts'
