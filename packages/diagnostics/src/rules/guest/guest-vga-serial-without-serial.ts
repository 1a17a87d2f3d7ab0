import { fixSettings } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { parseProperty } from '@steward/pve-format'
import { guestMatch } from '../../helpers/inspected-guests.ts'
import { scanVms } from '../../helpers/scan-configs.ts'

const portMissing = scanVms(({ values }) => {
  const { first, options } = parseProperty(values['vga'] ?? '')
  const port = first === null ? (options['type'] ?? '') : first
  return /^serial[0-3]$/.test(port) && values[port] === undefined ? port : null
})

/** The display uses a serial port that does not exist, so the console stays empty. */
export const guestVgaSerialWithoutSerial = defineRule({
  id: 'guest-vga-serial-without-serial',
  area: 'guest',
  severity: 'warning',
  causedBy: ['guest-devices'],
  needs: ['guests', 'guestConfigs'],
  impact: 'advice',
  templates: 'too',
  fix: 'add-serial-console',
  repairs: [fixSettings],
  check: (facts) =>
    portMissing(facts).map(({ item, held: port }) => guestMatch(item, ['vga', port], { params: { port } })),
})
