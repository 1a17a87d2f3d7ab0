import type { ConfiguredGuest } from '../pve-reader.ts'
import type { WithOptional } from '../stored-readings.ts'

/** Upgrades a guest of an offline node from version 1 of the readings. */
export const upgradeConfiguredGuest = (old: WithOptional<ConfiguredGuest, 'isProtected'>): ConfiguredGuest => ({
  isProtected: null,
  ...old,
})
