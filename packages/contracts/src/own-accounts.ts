/** Whether Steward has created this user or API token for itself. */
export const isOwnHolder = (holder: string): boolean =>
  /^steward(-backups|-board|-test)?@pve(!|$)|!steward-(schedule|ups)-/.test(holder)
