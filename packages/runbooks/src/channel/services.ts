/** Services that may be queried and restarted; none of them is the parent of a guest's process. */
export const pveServices = [
  'pvestatd',
  'pvedaemon',
  'pveproxy',
  'pvescheduler',
  'pve-ha-lrm',
  'pve-ha-crm',
  'corosync',
  'corosync-qdevice',
  'pve-cluster',
  'pve-firewall',
  'qmeventd',
  'chrony',
] as const
