import type { FiledGuest } from '../pve-reader.ts'
import type { Before } from '../stored-readings.ts'

/** Upgrades a guest of an offline node from version 1 of the readings. */
export const upgradeFiledGuest = (old: Before<FiledGuest, 'isProtected'>): FiledGuest => ({ isProtected: null, ...old })
