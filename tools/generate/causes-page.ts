import { areas, catalogue, manualReasons } from '@steward/causes'
import { generatedPage, inlineCode, markdownTable } from './markdown.ts'

const row = ({ id, rank, en: [title, , remedy], manual }: (typeof catalogue)[number]): string[] => [
  inlineCode(id),
  title,
  rank === 'inconclusive' ? `Next check: ${remedy}` : remedy,
  manual ? `no: ${manualReasons[manual]}` : 'yes',
]

export const causesPage = (): string =>
  generatedPage(
    'Causes of failures',
    `The ${catalogue.length} causes that Steward recognises in task logs, error messages and the journal. A button opens a plan, a form or the page for the next step, if Steward knows the values for it. [\`steward explain\`](../guide/command-line.md#explain-a-log) looks for the causes in any log.`,
    Object.entries(areas)
      .toSorted(([a], [b]) => a.localeCompare(b, 'en'))
      .map(([area, causes]) => `## ${area}\n\n${markdownTable(['Id', 'Cause', 'Remedy', 'Button'], causes.map(row))}`)
      .join('\n\n'),
  )
