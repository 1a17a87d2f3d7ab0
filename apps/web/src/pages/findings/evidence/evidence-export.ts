import type { FindingRow } from '@steward/contracts'
import { guideLines, translateRuleString } from '../../../cluster/index.ts'
import type { T } from '../../../messages/index.ts'
import { createMask, withoutFreeText } from './mask.ts'

/** Evidence for a forum post. */
export function evidenceAsText(
  t: T,
  rows: readonly FindingRow[],
  about: { version: string | null; at: number; mask: boolean; settings?: readonly string[] },
): string {
  const mask = about.mask ? createMask(rows) : (text: string) => text
  const head = `Steward, PVE ${about.version ?? '?'}, ${new Date(about.at * 1000).toISOString()}`
  const blocks = (about.mask ? rows.map(withoutFreeText) : rows).map((row) =>
    [
      `## ${translateRuleString(t, row.rule, 'title', row.params)} (${row.severity}, ${row.subject.kind} ${row.subject.id})`,
      translateRuleString(t, row.rule, 'says', row.params),
      translateRuleString(t, row.rule, 'detail', row.params),
      ...(row.explanation?.lines.map(({ text }) => `    ${text}`) ?? []),
      ...row.evidence.map(
        (item) =>
          `- ${item.what}: ${item.value}  [${item.call}${item.readAt === null ? '' : `, ${new Date(item.readAt * 1000).toISOString()}`}]`,
      ),
      ...guideLines(t, row).map((line) => `> ${line}`),
    ].join('\n'),
  )
  const settings = about.settings?.map((line) => `    ${line}`).join('\n')
  return mask([head, ...blocks, ...(settings ? [settings] : [])].join('\n\n'))
}

export function evidenceAsJson(
  rows: readonly FindingRow[],
  about: { version: string | null; at: number; mask: boolean },
): string {
  const mask = about.mask ? createMask(rows) : (text: string) => text
  const findings = about.mask ? rows.map(withoutFreeText) : rows
  return mask(JSON.stringify({ pve: about.version, at: about.at, findings }, null, 2))
}
