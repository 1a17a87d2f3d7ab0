import type { RunCheck } from '@steward/contracts'
import { block } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'

export const isNodeOnline = async (node: string, pve: PveReader): Promise<boolean> =>
  (await pve.cluster.nodes()).some(({ name, isMember }) => name === node && isMember)

export const offlineNodeCheck = (node: string): RunCheck => block('node', say('system.offline', { node }))
