import type { RunCheck } from '@steward/contracts'
import type { Firmware } from '@steward/images'
import { ok, warn } from '../define-runbook.ts'
import { say } from '../say.ts'
import type { ImportInput } from './input.ts'
import { chosenCatalogueSystem, type ImportReadings } from './read.ts'

/**
 * The firmware for the new VM, and why it was chosen. A disk that was made for BIOS usually does not boot with UEFI,
 * and vice versa.
 */
export function firmwareFor(input: ImportInput, readings: ImportReadings): { firmware: Firmware; check: RunCheck } {
  const { firmware } = input
  if (firmware !== 'auto') return { firmware, check: ok('firmware', say(`import.with-${firmware}`)) }
  const { owner, ownerBios, appliance } = readings
  const system = chosenCatalogueSystem(input)
  if (system) return { firmware: system.firmware, check: ok('firmware', say(`import.with-${system.firmware}`)) }
  if (owner) {
    const same = ownerBios === 'ovmf' ? 'uefi' : 'bios'
    return { firmware: same, check: ok('firmware', say(`import.${same}-as`, { name: owner.name })) }
  }
  if (appliance?.uefi) return { firmware: 'uefi', check: ok('firmware', say('import.uefi-named')) }
  return { firmware: 'bios', check: warn('firmware', say('import.bios-guessed')) }
}
