import { z } from 'zod'
import { replyText } from '../reply-text.ts'
import { Explanation, Repair } from './causes.ts'

export const FindingSeverity = z.enum(['critical', 'warning', 'notice'])
export type FindingSeverity = z.infer<typeof FindingSeverity>

export const FindingSubject = z.object({
  kind: z.enum(['cluster', 'guest', 'node', 'storage', 'task', 'job', 'user', 'steward']),
  id: z.string(),
})
export type FindingSubject = z.infer<typeof FindingSubject>

export const FindingEvidence = z
  .object({ what: z.string(), value: z.string(), call: z.string(), readAt: z.number().nullable() })
  .describe(
    "One piece of evidence for a problem: its name, PVE's value (untrusted input), the call that returned it, " +
      'and when (Unix seconds).',
  )
export type FindingEvidence = z.infer<typeof FindingEvidence>

export const FindingRow = z
  .object({
    id: z.string().describe('`<rule>:<subject kind>/<subject id>`: the same problem always has the same id.'),
    rule: z.string().describe('The ID of the rule that has found it, as in `listRules`.'),
    text: replyText('problem', 'The headline of the problem'),
    area: z.string(),
    severity: FindingSeverity,
    impact: z
      .enum(['outage', 'risk', 'advice'])
      .exactOptional()
      .describe('`outage`: something does not work now. Absent for problems last seen by a release before 0.8.'),
    subject: FindingSubject,
    params: z
      .record(z.string(), z.union([z.string(), z.number()]))
      .describe('The values in `text`. Their names depend on the rule.'),
    evidence: z.array(FindingEvidence),
    fix: z.string().describe('The ID of the guide that the web app shows for it.'),
    repairs: z.array(Repair).exactOptional().describe('The gentlest first. Absent if only the guide helps.'),
    explanation: Explanation.omit({ repairs: true }).exactOptional().describe('For a problem that is about a failure.'),
    state: z.enum(['pending', 'open', 'resolved']),
    under: z.string().nullable().describe('The ID of the problem that causes this one.'),
    firstSeenAt: z.number(),
    since: z
      .number()
      .describe('When the current occurrence began; equals `firstSeenAt` unless the problem was resolved in between.'),
    confirmedAt: z.number().nullable().describe('When it changed from `pending` to `open`.'),
    severityChangedAt: z.number().nullable(),
    resolvedAt: z.number().nullable(),
    unseenSince: z
      .number()
      .nullable()
      .describe(
        "Set while the rule's input cannot be read, so that this is only the last known state. " +
          'For a resolved problem: it was closed without being seen to end.',
      ),
    snooze: z
      .object({ until: z.number(), reason: z.string(), by: z.string() })
      .nullable()
      .describe('A user has hidden the problem until `until`.'),
    onPurpose: z
      .object({ at: z.number(), reason: z.string(), by: z.string() })
      .nullable()
      .describe('A user has marked the problem as intended.'),
    eventAt: z
      .number()
      .exactOptional()
      .describe('The problem is a past event at this time, and can be marked as seen.'),
    seen: z.object({ at: z.number(), by: z.string() }).exactOptional().describe('Only a later event opens it again.'),
    flaps: z.int().describe('How often the problem has recently come and gone.'),
    shownAt: z
      .number()
      .exactOptional()
      .describe('When a user saw the same in a plan or result. It is not notified then.'),
    mayPass: z
      .literal(true)
      .exactOptional()
      .describe('A node that is only slow or still booting would show the same, so it is notified only if it lasts.'),
    tellFrom: z
      .number()
      .exactOptional()
      .describe(
        'When notifications about it begin, unless it is critical. Only set for a problem that already existed ' +
          'when the cluster was added.',
      ),
  })
  .describe(
    'A problem and its history. It needs attention if `state` is `open`, `onPurpose` is null and no `snooze` lasts. ' +
      '`pending`: seen, but not yet confirmed. `resolved` problems are kept for a day.',
  )
export type FindingRow = z.infer<typeof FindingRow>

export const MeterKind = z
  .enum(['storage', 'zfsPool', 'thinPool', 'root', 'memory', 'cpu', 'containerMemory', 'containerDisk', 'vmFileSystem'])
  .describe('A usage meter with thresholds. `root`, `memory` and `cpu` refer to a node.')
export type MeterKind = z.infer<typeof MeterKind>

export const MeterLimits = z
  .partialRecord(MeterKind, z.object({ warn: z.number().nullable(), critical: z.number().nullable() }))
  .describe('The percentages at which a meter becomes a warning and critical; null: never.')
export type MeterLimits = z.infer<typeof MeterLimits>

export const DiagnosisStatus = z
  .object({
    complete: z.boolean().describe('Everything that may cause a warning has been read since Steward started.'),
    unchecked: z
      .array(
        z.object({
          part: z.string(),
          reason: z.string(),
          message: z.string(),
          rules: z.int(),
          since: z.number().exactOptional().describe('When it was last read.'),
        }),
      )
      .describe(
        'The missing inputs, each with the number of rules that depend on it. The reason `needs-sign-in`: PVE hides it from the reading token.',
      ),
    saveFailed: z
      .boolean()
      .describe("The problems could not be saved in Steward's data directory; Steward keeps trying."),
    meters: MeterLimits.exactOptional().describe('Absent in data that a browser has cached from an earlier release.'),
  })
  .describe(
    'How far the rules have got, and what they could not check. An empty problem list proves nothing without ' +
      'this.',
  )
export type DiagnosisStatus = z.infer<typeof DiagnosisStatus>

export const RuleProfile = z.enum(['home', 'production'])
export type RuleProfile = z.infer<typeof RuleProfile>

export const RuleSetting = z.object({
  name: z.string(),
  unit: z.string(),
  value: z.number(),
  standard: z.number().describe('The default value.'),
  min: z.number(),
  max: z.number(),
})
export type RuleSetting = z.infer<typeof RuleSetting>

export const RuleRow = z
  .object({
    id: z.string(),
    text: replyText('rule', 'The title of the rule'),
    area: z.string(),
    severity: FindingSeverity,
    state: z.enum(['ok', 'found', 'not-checked', 'crashed', 'off']),
    findings: z.int().describe('The number of problems that the rule has found.'),
    needs: z.array(z.string()).describe('The inputs that the rule reads.'),
    why: z
      .object({ part: z.string(), reason: z.string(), message: z.string() })
      .nullable()
      .describe('The missing input, if the rule could not be checked.'),
    unseen: z
      .array(
        z.object({
          part: z.string(),
          reason: z.string(),
          message: z.string(),
          count: z.int(),
          keys: z.array(z.string()),
        }),
      )
      .describe('The number of nodes or guests for which an input is unknown, by reason. `keys` lists the first few.'),
    fix: z.string(),
    learnMore: z.string().nullable(),
    switchedByHand: z.boolean().describe('A user has turned the rule on or off, whatever the profile says.'),
    settings: z.array(RuleSetting),
  })
  .describe('A rule, its inputs, and whether it can run in this cluster.')
export type RuleRow = z.infer<typeof RuleRow>

export const RuleSettings = z.object({
  profile: RuleProfile,
  switches: z.record(z.string(), z.boolean()),
  thresholds: z.record(z.string(), z.number()),
  ignores: z
    .array(z.string())
    .describe(
      'Excluded objects: `tag:lab`, `name:test-*`, `guest/105`. The prefix `<rule>=` limits an exclusion to one ' +
        'rule.',
    ),
})
export type RuleSettings = z.infer<typeof RuleSettings>

export const RulesReply = z.object({
  checkedAt: z.number().nullable(),
  settings: RuleSettings,
  rules: z.array(RuleRow),
})
export type RulesReply = z.infer<typeof RulesReply>

export const StuckReply = z
  .object({
    checkedAt: z.number(),
    verdict: z.string(),
    text: replyText('stuck-verdict', 'The conclusion'),
    params: z.record(z.string(), z.union([z.string(), z.number()])),
    stations: z.array(
      z.object({
        name: z.string(),
        state: z.enum(['fine', 'held', 'cause', 'not-checked', 'not-needed', 'not-in-use']),
        say: z.string(),
        text: replyText('stuck-station', 'What was found here'),
        params: z.record(z.string(), z.union([z.string(), z.number()])),
        evidence: z.string().nullable(),
        readAt: z.number().nullable(),
      }),
    ),
    missing: z
      .array(z.string())
      .describe('The inputs that could not be read. If there are any, no conclusion counts as proven.'),
    fix: z.string().nullable(),
    repairs: z.array(Repair),
    forecast: z.object({
      will: z.enum(['works', 'likely', 'may-hang', 'refused', 'forced', 'unknown']),
      why: z.string(),
      text: replyText('stuck-forecast', 'Whether a shutdown would work, and why'),
      waitsSec: z.number().nullable(),
      params: z.record(z.string(), z.union([z.string(), z.number()])),
    }),
  })
  .describe('Why a guest is stuck and whether a shutdown would work.')
export type StuckReply = z.infer<typeof StuckReply>
