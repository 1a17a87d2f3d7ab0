import { plan } from '@steward/causes/repairs'
import { lacksSecureBootCertificates } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'
import { scanVms } from '../../helpers/scan-configs.ts'

// A planned disk has no size yet, and gets its certificates when PVE creates it.
const outdated = scanVms(({ values: { bios, efidisk0 } }) =>
  bios === 'ovmf' && efidisk0?.includes('size=') && lacksSecureBootCertificates(efidisk0) ? true : null,
)

/** The firmware ignores expiry dates, so the installed boot loader keeps working. This is therefore only a notice. */
export const secureBootCertificatesOld = defineRule({
  id: 'secure-boot-certificates-old',
  area: 'certificate',
  severity: 'notice',
  causedBy: [],
  needs: ['guests', 'guestConfigs'],
  fix: 'enroll-certificates',
  repairs: [plan('update-certificates', 'guest-secure-boot-certificates', ({ vmid }) => ({ vmid }))],
  check: (facts) => outdated(facts).map(({ item }) => guestMatch(item, ['efidisk0'])),
})
