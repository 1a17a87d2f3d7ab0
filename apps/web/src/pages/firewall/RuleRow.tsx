import type { FirewallAnswer, ResourceRow } from '@steward/contracts'
import { InlineRun, type useOpenEditor } from '../../inline-run/index.ts'
import { useT, type T } from '../../messages/index.ts'
import { translateRunMessage, useOfferedRunbooks } from '../../runs/index.ts'
import { cx, sanitizeInlineName, Tag, UntrustedText } from '../../ui/index.ts'
import { RowState, useRowControls } from '../resources/index.ts'

export type Direction = 'in' | 'out' | 'forward'
type Editor = ReturnType<typeof useOpenEditor>

export const ruleColumns =
  'grid grid-cols-[5.5rem_minmax(0,1fr)_auto] items-center gap-x-4 md:grid-cols-[8rem_minmax(0,3fr)_minmax(0,4fr)_minmax(0,3fr)_7rem]'
const rowClass = (decides: boolean | undefined) =>
  cx(
    ruleColumns,
    'min-h-10 border-b border-line py-1.5 wrap-anywhere last:border-b-0',
    decides && '-mx-2 rounded-md bg-selected px-2',
  )
const below = 'max-md:col-span-2 max-md:col-start-2 max-md:empty:hidden'
const controlsClass = 'flex items-center justify-end gap-3 max-md:col-start-3 max-md:row-start-1 touch:gap-5'

const actionLabel = (t: T, action = '') =>
  /^(ACCEPT|DROP|REJECT)$/.test(action)
    ? translateRunMessage(t, { key: `firewall.action-${action}` })
    : sanitizeInlineName(action)

function Head({ position, children }: { position?: string | undefined; children: string }) {
  return (
    <div className="flex gap-1">
      <span className="w-6 shrink-0 text-ink-3 tabular-nums md:w-12">{position}</span>{' '}
      <b className="font-medium">{children}</b>
    </div>
  )
}

/** "HTTPS · TCP 443", with the explanation in a lighter colour. */
function Explained({ text = '' }: { text?: string | undefined }) {
  const [name, ...rest] = text.split(' · ')
  return (
    <>
      {name}
      <span className="text-ink-3">{rest.map((part) => ` · ${part}`)}</span>
    </>
  )
}

type Props = {
  scope: string
  row: ResourceRow
  isInherited: boolean
  note: FirewallAnswer['rules'][number] | undefined
  editor: Editor
}

export function RuleRow({ scope, row, isInherited, note, editor }: Props) {
  const t = useT()
  const [position] = row.id.split('-')
  const name = t(isInherited ? 'firewall:datacenterRule' : 'firewall:rule', { position: position ?? '' })
  const { form, controls } = useRowControls({
    kind: 'firewall-rule',
    row: { ...row, name, id: `${scope} ${row.id}` },
    editor,
  })
  if (form) return <li>{form}</li>
  const { type, action, enable } = row.settings
  const [what, ...where] = row.meaning.map((part) => translateRunMessage(t, part))
  return (
    <li className={cx(rowClass(note?.decides), enable === '0' && 'text-ink-3')}>
      <Head position={position}>{type === 'group' ? t('firewall:group') : actionLabel(t, action)}</Head>
      <div>
        <Explained text={what} /> {enable === '0' && <Tag text={t('firewall:off')} />}{' '}
        {isInherited && <Tag text={t('firewall:datacenter')} />}
        {row.note !== null && (
          <p className="text-xs text-ink-3">
            <UntrustedText text={row.note} max={200} />
          </p>
        )}
      </div>
      <div className={below}>
        <Explained text={where.join(' · ')} />
      </div>
      <div className={cx(below, note?.decides ? 'font-medium' : 'text-ink-3')}>
        {row.state ? <RowState state={row.state} /> : note && enable !== '0' && translateRunMessage(t, note.says)}
      </div>
      <div className={controlsClass}>{controls}</div>
    </li>
  )
}

type PolicyProps = { scope: string; direction: Direction; policy: string; decides: boolean; editor: Editor }

export function PolicyRow({ scope, direction, policy, decides, editor }: PolicyProps) {
  const t = useT()
  const mayEdit = useOfferedRunbooks().has('firewall-options')
  const key = `policy_${direction}`
  const name = translateRunMessage(t, { key: `firewall.option-${key}` })
  if (editor.open === key)
    return (
      <li>
        <InlineRun
          title={scope === 'datacenter' ? t('firewall:ofAllNodes', { name }) : name}
          runbook="firewall-options"
          names={[key]}
          given={{ scope }}
          config={{ [key]: policy }}
          label={t('guestSettings:apply')}
          onClose={editor.close}
        />
      </li>
    )
  return (
    <li className={rowClass(decides)}>
      <Head>{actionLabel(t, policy)}</Head>
      <div>
        <Explained text={`${t('firewall:everythingElse')} · ${name}`} />
      </div>
      <div className={below}>{translateRunMessage(t, { key: 'firewall.anywhere' })}</div>
      <div className={cx(below, 'font-medium')}>{decides && t('firewall:policyDecides')}</div>
      <div className={cx(controlsClass, 'md:pe-9.5')}>
        {mayEdit && (
          <button
            type="button"
            data-edit={key}
            aria-label={t('guestSettings:verbOf', { verb: t('firewall:edit'), label: name })}
            className="tap cursor-pointer link-action"
            onClick={() => editor.setOpen(key)}
          >
            {t('firewall:edit')}
          </button>
        )}
      </div>
    </li>
  )
}
