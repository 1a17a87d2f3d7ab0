import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { passthroughDevicesOf } from '../../helpers/guest-config.ts'
import { guestMatch, isRunning } from '../../helpers/inspected-guests.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { nullIfEmpty, scanVms } from '../../helpers/scan-configs.ts'

/**
 * Matches cloud kernels, which are built without most drivers: Ubuntu's "6.8.0-1012-kvm", Debian's
 * "6.12.38+deb13-cloud-amd64" and Alpine's "6.12.8-0-virt".
 */
const withoutDrivers = /-(kvm|virt)$|-cloud-\w+$/

const withDevices = scanVms((config) => nullIfEmpty(passthroughDevicesOf(config)))

/**
 * Cloud kernels lack the drivers for passed-through devices. The kernel version comes from the guest agent, because the
 * configuration does not contain it.
 */
export const passthroughWithCloudKernel = defineRule({
  id: 'passthrough-with-cloud-kernel',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-devices'],
  needs: ['guests', 'guestConfigs', 'agents'],
  lasting: true,
  fix: 'install-full-kernel',
  repairs: { manual: 'the kernel is installed inside the guest' },
  check: (facts) =>
    withDevices(facts).flatMap(({ item, held: devices }) => {
      const agent = facts.agents.read.get(item.guest.id)
      const kernel = agent?.value.kernel ?? null
      if (!agent || kernel === null || !isRunning(item) || !withoutDrivers.test(kernel)) return []
      return [
        guestMatch(item, devices, {
          params: { devices: joinSorted(devices), kernel },
          evidence: [evidenceFrom(agent, 'kernel-release', kernel)],
        }),
      ]
    }),
})
