import type { FindingRow } from '@steward/contracts'
import type { ReactNode } from 'react'
import { useNow } from '../../api/index.ts'
import { useFindingsBySubject } from '../../cluster/index.ts'
import { useLocale } from '../../messages/index.ts'
import { cx, sanitizeInlineName, StatusLabel } from '../../ui/index.ts'
import { Controls, OpenForm } from './Controls.tsx'
import { contentOf, kindOf, type Statement } from './disk-texts.ts'
import { DiskHealth } from './DiskHealth.tsx'
import { hasFailed, type DiskLine } from './groups.ts'
import { lossStatements } from './loss-texts.ts'
import type { TabContext } from './tab-context.ts'
import { useSettingsNote } from './use-settings-note.ts'
import { useDiskActions } from './use-disk-actions.tsx'

export const columns =
  'grid grid-cols-4 gap-x-4 lg:grid-cols-[minmax(0,20fr)_minmax(0,17fr)_2.75rem_2.75rem_minmax(0,20fr)_minmax(0,28fr)_9.5rem]'

/** Wide windows have the labels above the list. */
const Cell = ({ label, layout, children }: { label: string; layout: string; children: ReactNode }) => (
  <div className={layout}>
    <p className="text-xs text-ink-3 lg:sr-only">{label}</p>
    {children}
  </div>
)

const Statements = ({ list }: { list: readonly Statement[] }) => (
  <div className="grid gap-1">
    {list.map(({ text, detail, isDoubtful }) => (
      <div key={text}>
        {isDoubtful ? (
          <StatusLabel mark="warn" tone="warn" wrap>
            {text}
          </StatusLabel>
        ) : (
          text
        )}
        {detail && <p className="text-xs text-ink-3">{detail}</p>}
      </div>
    ))}
  </div>
)

/** The journal names a disk, or its NVMe controller. */
function isAbout({ params, explanation }: FindingRow, { disk }: DiskLine): boolean {
  if (!disk) return false
  const words = new Set(explanation?.lines.flatMap(({ text }) => text.split(/\W+/)))
  return params['serial'] === disk.id || words.has(disk.name) || words.has(disk.name.replace(/n\d+$/, ''))
}

export function DiskItem({ line, context }: { line: DiskLine; context: TabContext }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const { disk, member } = line
  const { node, editor } = context
  const settingsNote = useSettingsNote(node)
  const actions = useDiskActions(line, context)
  const problems = useFindingsBySubject()
    .node({ name: node })
    .filter((problem) => isAbout(problem, line))
  const name = disk ? sanitizeInlineName(disk.name) : t(hasFailed(line) ? 'disks:missing' : 'disks:untraced')
  const identity = disk ? [disk.model, disk.serial] : [member?.serial ?? member?.path]
  const { wearPercent = null, celsius = null } = disk?.health ?? {}
  const loss = disk
    ? lossStatements(disk, { t, locale, now, node, settingsNote })
    : [{ text: hasFailed(line) ? '–' : t('disks:healthUnknown') }]
  const isOpen = actions.some(({ key }) => key === editor.open)
  return (
    <li
      aria-label={name}
      className={isOpen ? '-mx-3 rounded-lg border border-line-2 bg-sheet px-2.75' : 'border-t border-line'}
    >
      <div className={cx(columns, 'gap-y-2 py-2.5 wrap-anywhere')}>
        <div className="max-lg:col-span-2">
          <b className="font-medium">{name}</b> {disk && kindOf(t, disk)}
          <p className="flex flex-wrap gap-x-2 text-xs text-ink-3">
            {identity.map((part) => part && <span key={part}>{sanitizeInlineName(part, 100)}</span>)}
          </p>
        </div>
        <Cell label={t('disks:health')} layout="max-lg:col-span-2">
          <DiskHealth line={line} problems={problems} />
        </Cell>
        <Cell label={t('disks:wear')} layout="whitespace-nowrap lg:text-end">
          {wearPercent === null ? '–' : `${Math.floor(wearPercent)} %`}
        </Cell>
        <Cell label={t('disks:temperature')} layout="whitespace-nowrap lg:text-end">
          {celsius === null ? '–' : `${celsius} °C`}
        </Cell>
        <Cell label={t('disks:content')} layout="col-span-4 sm:col-span-2 lg:col-span-1 lg:ps-3">
          <Statements list={[contentOf(t, line)]} />
        </Cell>
        <Cell label={t('disks:loss')} layout="col-span-4 sm:col-span-2 lg:col-span-1">
          <Statements list={loss} />
        </Cell>
        <div className="-mt-0.75 max-lg:col-start-3 max-lg:col-end-5 max-lg:row-start-1">
          <Controls name={name} actions={actions} editor={editor} />
        </div>
      </div>
      <OpenForm name={name} actions={actions} editor={editor} />
    </li>
  )
}
