/** Warnings in a plan, and the results that they allow. */
export const foretold = [
  { about: 'space', warning: /room|tight|full/, end: /No space left/ },
  {
    about: 'a network card',
    warning: /card\./,
    end: /no-bridge|bridge '.*' does not exist|no physical interface|remote command failed|QEMU exited|pve-bridge-hotplug failed|migrate\.not-moved/,
  },
  // Not everybody may see a storage's features.
  { about: 'a hidden storage', warning: /migrate\.storage-unseen/, end: /can't migrate local disk/ },
  {
    about: 'a missing CD',
    warning: /power\.(?:media-unseen|no-media)/,
    end: /power\.(?:no-media|is-still)|\.iso' does not exist/,
  },
  { about: 'unlisted ZFS snapshots', warning: /safety\.zfs-unlisted/, end: /is not most recent snapshot/ },
  { about: 'the agent', warning: /convert\.agent-unseen/, end: /convert\.agent-silent/ },
] as const
/** Refused although PVE accepts the call, because the result would be useless or harmful. */
export const stricterThanPve = [
  // No drive would be written.
  'cloudinit.no-drive',
  // HA would move the disks to another storage.
  'migrate.ha-storage',
  // A template is always off, and replacing it would remove the disks of its clones.
  'check.template',
  // PVE "deletes" a missing file with only a warning in the log.
  'storage.not-downloaded',
  // PVE deletes an image that is in a guest's drive, and the guest then does not start.
  'storage.in-use',
  // PVE deletes a container's disks that are not in the backup.
  'restore.deletes',
  // PVE deletes the guest's disks before it reads the damaged backup.
  'safety.damaged-replaces',
  // PVE would replace the drive, and the VM would lose its boot entries or the keys in its TPM.
  'setting.has-drive',
  // The guest would have no network.
  'clone.gateway-outside',
] as const

const others = [
  'the world offers no valid request',
  'the user may not read what the plan needs',
  'the plan needs root@pam',
  'a batch is blocked or empty',
  'only the first run of a batch is tried',
  'the run waits for a manual step',
  'the test of a template fails',
  'an interrupted run reports what it has left',
  'the calls of a blocked plan are unknown',
  'a call of a blocked plan needs an earlier result',
  'HA decides later',
  'a restored copy shares what its plan has announced',
] as const

/** A reason why a request is not, or not fully, compared with PVE's behaviour. */
export type Exemption =
  | (typeof others)[number]
  | `the plan has warned about ${(typeof foretold)[number]['about']}`
  | `stricter than PVE: ${(typeof stricterThanPve)[number]}`

export const exemptions: readonly Exemption[] = [
  ...others,
  ...foretold.map(({ about }) => `the plan has warned about ${about}` as const),
  ...stricterThanPve.map((key) => `stricter than PVE: ${key}` as const),
]
