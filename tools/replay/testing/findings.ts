import type { Finding } from './world.ts'

/** Formats a finding as one line for assertions: "critical node-offline node/pve2, under quorum-lost". */
export const findingSummary = ({ severity, rule, on, under }: Finding) =>
  `${severity} ${rule} ${on}${under === null ? '' : `, under ${under}`}`

/** The findings that have lasted long enough to be notified. */
export const confirmedFindings = (findings: readonly Finding[]) => findings.filter((finding) => finding.confirmed)
