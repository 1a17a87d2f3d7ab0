import type { Installation } from '@steward/contracts'

/** The command that opens a copy in the demo. Only admins can read how Steward was installed: null for others. */
export const demoCommand = (kind: Installation['kind'] | null, file: string) =>
  kind === null || kind === 'clone'
    ? ({ lead: 'copy:open', command: `npx -y pnpm@12 demo --world ${file}` } as const)
    : ({ lead: 'copy:openInstalled', command: `steward demo --world ${file}` } as const)
