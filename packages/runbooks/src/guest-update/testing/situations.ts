import type { StoredCount } from '../../pve-reader.ts'
import type { UpdateReport } from '../../reader/guest-update.ts'
import { archive, backup, now, snapshot } from '../../testing/samples.ts'
import type { Situation } from '../../testing/situation.ts'
import { newReport } from '../report.ts'

export const label = '20261220-000000'
const packages = [{ name: 'nginx', from: '1', to: '2', isSecurity: false }]
export const settings = { rollBack: true, reboot: true, isCritical: false, backupStorage: null }
export const count: StoredCount = {
  kind: 'counted',
  system: { id: 'debian', name: 'Debian 13' },
  manager: 'apt',
  packages,
  removals: [],
  held: [],
  newRelease: null,
  needsReboot: false,
  digest: 'd1',
  at: now,
  securitySince: null,
}
export const counted = (changes: Partial<StoredCount>): Situation => ({
  'guestUpdate.stored': { settings, count: { ...count, ...changes }, obstacle: null },
})

export const install = { state: 'succeeded', remaining: 0, needsReboot: false, log: '' } as const
export const reported = (changes: Partial<UpdateReport>): Situation => ({
  'guestUpdate.reports': [
    { ...newReport({ label, packages, digest: 'd1', isHeldBack: false }), install, savedAt: now, ...changes },
  ],
})

export const broken = reported({ verdicts: { 'check-restart': { kind: 'broken', lost: ['nginx'] } } })

export const working = reported({ verdicts: { 'check-restart': { kind: 'works' } } })

export const enabled: Situation = {
  ...counted({}),
  config: { agent: '1' },
  'guest.agentRuns': true,
  'guestUpdate.reports': [],
  'guestUpdate.webPage': () => null,
}
export const update = (by: string): Situation => ({ ...enabled, input: { vmid: 101, by } })

export const saved = snapshot(`pre-update-${label}`, {
  description: 'Taken by Steward before an update. Edit this text to keep the snapshot.',
})

export const backedUp: Situation = {
  ...reported({ backup: { node: 'alder', volid: archive }, verdicts: { check: { kind: 'works' } } }),
  files: [backup(19, { protected: true })],
  'backup.notes': `Steward, before update ${label}`,
}
