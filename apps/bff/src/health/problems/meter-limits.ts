import type { MeterKind, MeterLimits, RuleRow } from '@steward/contracts'

/** The rule behind each meter, and its thresholds for a warning and for a critical problem. */
const sources: Record<MeterKind, { rule: string; warn: string; critical?: string }> = {
  storage: { rule: 'storage-filling', warn: 'filling', critical: 'nearlyFull' },
  zfsPool: { rule: 'zfs-pool-filling', warn: 'filling', critical: 'nearlyFull' },
  thinPool: { rule: 'thin-pool-data-filling', warn: 'filling', critical: 'nearlyFull' },
  root: { rule: 'node-root-filling', warn: 'filling', critical: 'nearlyFull' },
  memory: { rule: 'node-memory-high', warn: 'high', critical: 'veryHigh' },
  // The CPU rule's lower threshold only raises a notice.
  cpu: { rule: 'node-cpu-high', warn: 'veryHigh' },
  containerMemory: { rule: 'container-memory-full', warn: 'full' },
  containerDisk: { rule: 'container-disk-full', warn: 'filling', critical: 'nearlyFull' },
  vmFileSystem: { rule: 'guest-filesystem-full', warn: 'filling', critical: 'nearlyFull' },
}

/** A meter whose rule is disabled is left out, and so takes no colour. */
export function meterLimitsOf(rules: readonly Pick<RuleRow, 'id' | 'state' | 'settings'>[]): MeterLimits {
  return Object.fromEntries(
    Object.entries(sources).flatMap(([kind, { rule, warn, critical }]) => {
      const row = rules.find(({ id, state }) => id === rule && state !== 'off')
      const percentOf = (setting?: string) => row?.settings.find(({ name }) => name === setting)?.value ?? null
      return row ? [[kind, { warn: percentOf(warn), critical: percentOf(critical) }]] : []
    }),
  )
}
