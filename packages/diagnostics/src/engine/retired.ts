/** Ids of removed rules. They are never reused, because users may have them in their list of ignored problems. */
export const retiredRuleIds: readonly string[] = [
  // A backup job without a schedule cannot exist: PVE requires one, and drops such a section (pve-guest-common:
  // src/PVE/VZDump/JobBase.pm).
  'backup-schedule-missing',
  // A container memory of 0 does not mean "no limit": PVE then uses 512 MiB (pve-container: src/PVE/LXC.pm).
  'container-memory-unlimited',
]
