/** How a boot has ended, and which causes are ruled out. The causes of the catalogue have their own texts. */
export const explanations = {
  'fenced.title': 'HA’s watchdog reset the node',
  'fenced.detail': 'HA resets a node that has no quorum for a minute, or whose HA service hangs.',
  'fenced.remedy':
    'Check the network of corosync at that time. A second link on another card and switch prevents most resets.',
  'shutdown-hung.title': 'a requested shutdown did not finish',
  'shutdown-hung.detail': 'The journal ends in the middle of the shutdown.',
  'shutdown-hung.remedy': 'The last lines of the journal show which guest or share the node was waiting for.',
  'journal-ends.title': 'power loss or freeze',
  'journal-ends.detail': 'The journal just ends, without a shutdown or a fatal error.',
  'journal-ends.remedy':
    'If other devices restarted too, it was the power, and a UPS helps. Otherwise check power supply, memory and temperature, and update the BIOS. A crash or a reset by HA can also lose its last lines.',
  'line.request': 'a shutdown was requested',
  'line.watchdog-late': 'HA stopped updating the watchdog',
  'line.last': 'the last line before the boot',
  'ruled-out.all-disks-exist': 'All disks exist',
  'ruled-out.storages-have-room': 'The storages are available and have room',
  'ruled-out.enough-memory': 'The node has enough free memory',
  'ruled-out.all-bridges-exist': 'All bridges exist',
  'ruled-out.cluster-has-quorum': 'The cluster has quorum',
  'ruled-out.no-extras': 'No lock, device, bind mount or hook script',
} as const
