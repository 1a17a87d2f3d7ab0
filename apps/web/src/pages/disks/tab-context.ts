import type { NodeDisks } from '@steward/contracts'
import type { useOpenEditor } from '../../inline-run/index.ts'

/** What all rows of the tab share. One of them at a time is open. */
export type TabContext = { node: string; survey: NodeDisks; editor: ReturnType<typeof useOpenEditor> }
