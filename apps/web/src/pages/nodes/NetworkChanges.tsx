import { parseNetworkDiff } from '@steward/pve-format'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { toPlanSearch } from '../../runs/index.ts'
import { Badge, ButtonLink, cx, Disclosure, UntrustedText } from '../../ui/index.ts'

type Props = { node: string; changes: string; canChange: boolean }

/** Pending changes of the network configuration, as PVE's own diff. */
export function NetworkChanges({ node, changes, canChange }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const planOf = (runbook: 'network-apply' | 'network-discard') =>
    paths.planRun(cluster, toPlanSearch({ runbook, input: { node } }))
  return (
    <div className="grid content-start gap-3">
      <p className="text-sm">
        <Badge kind="notice">{t('node:changes')}</Badge> <span className="text-ink-2">{t('node:changesWhy')}</span>
      </p>
      <ul className="grid gap-1 text-sm">
        {parseNetworkDiff(changes).map(({ name, before, after }) => (
          <li key={name} className="wrap-anywhere">
            <UntrustedText text={name ?? '/etc/network/interfaces'} max={40} mono />: <Lines lines={before} /> →{' '}
            <Lines lines={after} />
          </li>
        ))}
      </ul>
      <Disclosure summary={t('node:changesLabel')}>
        <Diff text={changes} label={t('node:changesLabel')} />
      </Disclosure>
      {canChange && (
        <p className="flex flex-wrap gap-2">
          <ButtonLink variant="primary" {...planOf('network-apply')}>
            {t('node:netApply')}
          </ButtonLink>
          <ButtonLink {...planOf('network-discard')}>{t('node:netDiscard')}</ButtonLink>
        </p>
      )}
    </div>
  )
}

function Lines({ lines }: { lines: readonly string[] }) {
  const t = useT()
  if (lines.length === 0) return <span className="text-ink-3">{t('node:changesNothing')}</span>
  return <UntrustedText text={lines.join(' · ')} max={300} mono />
}

const maxLines = 400

/** A unified diff as PVE gives it, line by line. */
function Diff({ text, label }: { text: string; label: string }) {
  const lines = text.split('\n').slice(0, maxLines)
  return (
    // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role, jsx-a11y/no-noninteractive-tabindex -- it scrolls sideways, so it must be reachable
    <div
      className="max-h-96 overflow-auto rounded-md bg-sunk py-3 font-mono text-xs leading-[1.6]"
      role="figure"
      aria-label={label}
      tabIndex={0}
    >
      {lines.map((line, index) => (
        // oxlint-disable-next-line react/no-array-index-key -- the lines of one text have no identity but their place
        <div key={index} className={cx('px-4 whitespace-pre-wrap', lineClassOf(line))}>
          <UntrustedText text={line === '' ? ' ' : line} max={400} />
        </div>
      ))}
    </div>
  )
}

function lineClassOf(line: string): string {
  if (/^(\+\+\+ |--- |@@)/.test(line)) return 'text-ink-3'
  if (line.startsWith('+')) return 'bg-accent-wash'
  return line.startsWith('-') ? 'text-ink-2 line-through decoration-ink-3' : ''
}
