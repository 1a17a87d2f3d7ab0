import type { FindingRow } from './replies/index.ts'

type Ranked = Pick<FindingRow, 'severity' | 'impact'>

const impacts = { outage: 0, risk: 1, advice: 2 } as const
const severities = { critical: 0, warning: 1, notice: 2 } as const

/** Lower is worse: outages come before risks, and risks before advice. Severity decides within each. */
export const problemRankOf = ({ severity, impact = severity === 'notice' ? 'advice' : 'risk' }: Ranked): number =>
  impacts[impact] * 3 + severities[severity]

/** Whether a problem cannot wait for the end of quiet hours. */
export const isUrgentProblem = ({ severity, impact }: Ranked): boolean => severity === 'critical' || impact === 'outage'
