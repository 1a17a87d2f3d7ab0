import {
  buildRepairs,
  type RepairBuilder,
  clearHaError,
  clearHaErrorAndStop,
  discardHibernation,
  forceStop,
  forceStopAndStart,
  removeGuest,
  repairQuorum,
  resumeGuest,
  unlockGuest,
  unmountContainer,
} from '@steward/causes/repairs'
import type { Repair } from '@steward/contracts'
import type { StuckVerdict } from './inputs.ts'

export const stuckFixes: Partial<Record<StuckVerdict, { guide: string; repairs: readonly RepairBuilder[] }>> = {
  'no-quorum': { guide: 'restore-quorum', repairs: [repairQuorum] },
  'waiting-shutdown': { guide: 'end-waiting-shutdown', repairs: [forceStop, forceStopAndStart] },
  'guest-ignores-request': { guide: 'end-waiting-shutdown', repairs: [forceStop, forceStopAndStart] },
  'left-over-lock': { guide: 'clear-left-over-lock', repairs: [unlockGuest] },
  'half-made': { guide: 'remove-half-made-guest', repairs: [removeGuest] },
  hibernated: { guide: 'resume-hibernated', repairs: [resumeGuest, discardHibernation] },
  'mounted-container': { guide: 'unmount-container', repairs: [unmountContainer] },
  'lock-file-held': { guide: 'name-lock-holder', repairs: [] },
  'held-by-process': { guide: 'end-lock-holder', repairs: [] },
  'storage-hangs': { guide: 'free-hung-storage', repairs: [] },
  'storage-full': { guide: 'make-room-and-resume', repairs: [resumeGuest] },
  'io-error': { guide: 'make-room-and-resume', repairs: [resumeGuest] },
  'qemu-frozen': { guide: 'stop-frozen-guest', repairs: [forceStop, forceStopAndStart] },
  'ha-error': { guide: 'reset-ha-error', repairs: [clearHaError, clearHaErrorAndStop] },
  crashed: { guide: 'restart-broken-guest', repairs: [forceStopAndStart] },
  paused: { guide: 'resume-paused', repairs: [resumeGuest] },
}

export const repairsOfStuckGuide = (guide: string | null, vmid: number): Repair[] =>
  buildRepairs(Object.values(stuckFixes).find((fix) => fix.guide === guide)?.repairs ?? [], { vmid, values: {} })
