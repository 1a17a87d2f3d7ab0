import type { AnyRule, ThresholdDefinition } from '@steward/diagnostics'
import { inlineCode, generatedPage, markdownTable } from './markdown.ts'

const intro = `What Steward looks for. _Needs_ are the parts that a rule reads; when one of them is missing the rule is "not checked",
never "fine". Each threshold has its default for a home and for production, and can be changed per cluster.`

/** Shows both defaults even if they are equal, so that there is no doubt. */
const threshold = (name: string, { unit, home, production }: ThresholdDefinition) =>
  `${inlineCode(name)} ${home} / ${production} ${unit === 'count' ? '' : unit}`.trimEnd()

const severityOf = (rule: AnyRule) =>
  rule.offIn?.length ? `${rule.severity} (off for ${rule.offIn.join(', ')})` : rule.severity

/** Renders the page of rules. It imports them lazily, because their index may just have been regenerated. */
export async function rulesPage(): Promise<string> {
  const { rules } = await import('@steward/diagnostics')
  const { en } = await import('@steward/diagnostics/messages/en')
  const titles = new Map<string, string>(Object.entries(en.rules))
  const row = (rule: AnyRule) => [
    inlineCode(rule.id),
    severityOf(rule),
    // The rules' tests check that all texts exist.
    (titles.get(`${rule.id}.title`) ?? '').replaceAll('|', '\\|'),
    rule.needs.map(inlineCode).join(', '),
    Object.entries(rule.settings ?? {})
      .map(([name, setting]) => threshold(name, setting))
      .join('<br>'),
    `${inlineCode(rule.fix)}${'manual' in rule.repairs ? `, by hand: ${rule.repairs.manual}` : ''}`,
  ]
  const areas = [...Map.groupBy(rules, (rule) => rule.area)].toSorted(([a], [b]) => (a < b ? -1 : 1))
  const head = ['Id', 'Severity', 'Title', 'Needs', 'Thresholds (home / production)', 'Fix']
  return generatedPage(
    'Rules',
    `${intro}\n\n${rules.length} rules.`,
    areas.map(([area, held]) => `## ${area}\n\n${markdownTable(head, held.map(row))}`).join('\n\n'),
  )
}
