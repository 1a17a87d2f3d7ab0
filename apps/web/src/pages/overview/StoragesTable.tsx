import type { StorageRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useMemo } from 'react'
import {
  foldByName,
  foldStorages,
  type OwnFindings,
  type StorageLine,
  useClusterId,
  useOwnFindings,
  whyUnknown,
} from '../../facts/index.ts'
import { formatSize } from '../../format/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { type Column, DataTable, Empty, inSentence, MeterPair, Quote, Section, Unknown } from '../../ui/index.ts'
import { FindingMark } from '../findings/index.ts'

const shownAtMost = 12

export function StoragesTable({ storages }: { storages: readonly StorageRow[] }) {
  const t = useT()
  const cluster = useClusterId()
  const folded = useMemo(() => foldByName(foldStorages(storages)), [storages])
  const findings = useOwnFindings()
  const columns = useMemo(() => toColumns(t, cluster, findings), [t, cluster, findings])
  const near = folded.filter((line) => fillTone(findings, line) !== undefined).length
  const shown = folded.length <= shownAtMost ? folded : fullest(folded)
  const small =
    near > 0 ? t('overview:storagesNear', { count: near }) : t('overview:storagesUsed', { count: folded.length })
  return (
    <Section label={t('overview:storage')} small={small}>
      {folded.length === 0 ? (
        <Empty title={t('overview:noStorages')} />
      ) : (
        <DataTable
          label={t('overview:storage')}
          columns={columns}
          rows={shown}
          keyOf={({ id }) => id}
          isOld={({ unknown }) => unknown !== null}
        />
      )}
      {shown.length < folded.length && (
        <p className="pt-2.5 text-sm">
          <Link {...paths.storages(cluster)} className="link">
            {t('overview:moreStorages', { count: folded.length })}
          </Link>
        </p>
      )}
    </Section>
  )
}

const fullest = (folded: readonly StorageLine[]) =>
  folded
    .toSorted((a, b) => Number(b.shared) - Number(a.shared) || (b.fraction ?? 2) - (a.fraction ?? 2))
    .slice(0, shownAtMost)

/** One line may combine the storages that several nodes have under the same name. */
const fillTone = (findings: OwnFindings, { fraction }: StorageLine) => findings.meter('storage', fraction).tone

function toColumns(t: T, cluster: string, findings: OwnFindings): Column<StorageLine>[] {
  return [
    {
      id: 'storage',
      head: t('overview:storage'),
      width: '7rem',
      cell: ({ node, storage, parts }) => (
        <>
          <Link {...(parts.length > 1 ? paths.storages(cluster) : paths.storage(cluster, node, storage))}>
            <Quote text={storage} max={63} />
          </Link>
          <FindingMark rows={parts.flatMap((part) => findings.storage(part))} />
        </>
      ),
    },
    {
      id: 'kind',
      head: t('overview:kind'),
      onPhone: 'beside',
      width: '12.5rem',
      cell: (storage) => <span className="text-ink-2">{kindText(storage, t)}</span>,
    },
    {
      id: 'filled',
      head: t('overview:filled'),
      onPhone: 'below',
      width: '31rem',
      cell: (line) => (
        <MeterPair
          fraction={line.fraction}
          isMinimum={!line.isExact}
          tone={fillTone(findings, line)}
          label={t('overview:filledOf', { storage: inSentence(line.storage) })}
        />
      ),
    },
    {
      id: 'used',
      head: t('overview:used'),
      onPhone: 'never',
      align: 'end',
      cell: ({ isExact, used, max, unknown }) =>
        unknown !== null && (used === null || max === null) ? (
          <Unknown why={whyUnknown(unknown, t)} />
        ) : (
          <>
            {used === null ? '?' : formatSize(used)}{' '}
            <span className="text-ink-3">
              {t(isExact ? 'of' : 'ofAtMost')} {max === null ? '?' : formatSize(max)}
            </span>
          </>
        ),
    },
  ]
}

function kindText({ kind, shared, node, nodes, parts }: StorageLine, t: T): string {
  const word = kind === null ? t('overview:kindUnknown') : inSentence(kind)
  if (parts.length > 1) {
    const read = parts.filter(({ unknown }) => unknown === null).length
    const params = { kind: word, count: parts.length, read }
    return read < parts.length ? t('overview:eachKindPartly', params) : t('overview:eachKind', params)
  }
  return shared && nodes.length > 1
    ? t('overview:sharedKind', { kind: word, count: nodes.length })
    : t('overview:localKind', { kind: word, node: inSentence(node) })
}
