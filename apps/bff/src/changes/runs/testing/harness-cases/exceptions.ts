import type { RunbookId } from '@steward/contracts'
import type { HarnessCase } from '../harness-rig.ts'

/** The steps at which a run with a fault does not end like one without. They apply to each case of their runbook. */
export const exceptions: Partial<Record<string, Pick<HarnessCase, 'asksUser' | 'sentAgain' | 'optional'>>> = {
  // A second reboot, rollback or upgrade would do harm.
  'guest-power': { asksUser: ['reboot'] },
  'guest-config': { asksUser: ['reboot'] },
  'guest-own-address': { asksUser: ['reboot'] },
  'node-power': { asksUser: ['reboot'] },
  'node-update': { asksUser: ['upgrade'] },
  'guest-rollback': { asksUser: ['rollback'] },
  'application-rollback': { asksUser: ['rollback'], sentAgain: ['revert'] },

  // The result cannot be read.
  'user-password': { sentAgain: ['password'] },
  'api-token-regenerate': { sentAgain: ['write'] },
  'guest-cloudinit': { sentAgain: ['write'] },
  'guest-cloudinit-settings': { sentAgain: ['write'] },
  'pve-notifications': { sentAgain: ['test'] },

  // There is no task, and the effect takes a while to show.
  'ha-arm': { sentAgain: ['arm'] },
  'ha-disarm': { sentAgain: ['disarm'] },
  'ha-clear-error': { sentAgain: ['disable', 'wanted'] },
  'node-wake': { sentAgain: ['wake'] },
  'cluster-shutdown': { sentAgain: ['disarm', 'shutdown-pve1', 'shutdown-pve2', 'arm'] },
  'guest-update': { sentAgain: ['install'] },
  'application-update': { sentAgain: ['pull', 'install'] },
  'application-restart': { sentAgain: ['restart'] },
  'template-from-guest': { sentAgain: ['install'] },

  // The job's own schedule may replicate in the meantime.
  'replication-run': { sentAgain: ['run'], optional: ['run'] },

  // The run can do without these steps.
  'guest-grow-filesystem': { optional: ['by-agent'] },
  'restore-test': { optional: ['protect'] },
  'node-rebuild': {
    optional: ['system-off-1', 'system-on-no-subscription', 'system-datacenter', 'storages-usb-zigbee'],
  },
} satisfies Partial<Record<RunbookId, object>>
