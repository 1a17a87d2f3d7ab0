import { compareKernels, type Package, type PveNodeStatus } from '@steward/pve-format'
import { useMemo, useState } from 'react'
import { NodeQueryBoundary } from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import {
  Button,
  type Column,
  DataTable,
  FilterBar,
  sanitizeInlineName,
  KeyValues,
  UntrustedText,
  SearchBox,
  Section,
  StatusLabel,
  UnknownValue,
} from '../../ui/index.ts'
import { type NodeQueries, nodeAuditPermission } from './use-node-queries.ts'

export function SoftwareSection({ queries, node }: { queries: NodeQueries; node: string }) {
  const t = useT()
  const status = queries.status.data?.data
  return (
    <Section label={t('node:software')}>
      <div className="grid content-start gap-4">
        <NodeQueryBoundary query={queries.packages} right={nodeAuditPermission(node)} node={node}>
          {(packages) => (
            <>
              <Kernel packages={packages} status={status} />
              <Packages packages={packages} />
            </>
          )}
        </NodeQueryBoundary>
      </div>
    </Section>
  )
}

function Kernel({ packages, status }: { packages: readonly Package[]; status: PveNodeStatus | undefined }) {
  const t = useT()
  const { running, newest, rebootNeeded } = compareKernels(packages, status?.['current-kernel']?.release)
  const manager = packages.find((pkg) => pkg.ManagerVersion !== undefined)?.ManagerVersion
  const version = manager ?? status?.pveversion.split('/')[1]
  const quoted = (text: string | null | undefined) =>
    text ? <UntrustedText text={text} max={60} /> : <span className="text-ink-3">?</span>
  const boot = status?.['boot-info']
  return (
    <>
      {rebootNeeded === true ? (
        <p className="text-sm">
          <StatusLabel mark="warn" tone="warn">
            {t('node:rebootNeeded', {
              newest: sanitizeInlineName(newest ?? '?'),
              running: sanitizeInlineName(running ?? '?'),
            })}
          </StatusLabel>
        </p>
      ) : rebootNeeded === false ? (
        <p className="text-sm">{t('node:rebootNot')}</p>
      ) : (
        <UnknownValue why={t('node:rebootUnknown')} />
      )}
      <KeyValues
        rows={[
          { label: t('node:manager'), value: quoted(version), raw: 'pve-manager' },
          { label: t('node:kernelRuns'), value: quoted(running) },
          { label: t('node:kernelNewest'), value: quoted(newest) },
          {
            label: t('node:boot'),
            value: boot ? bootLabel(boot, t) : <span className="text-ink-3">?</span>,
          },
        ]}
      />
    </>
  )
}

const bootLabel = (boot: NonNullable<PveNodeStatus['boot-info']>, t: T): string => {
  const mode = boot.mode === 'efi' ? t('node:bootEfi') : t('node:bootLegacy')
  return boot.secureboot === 1 ? `${mode} ${t('node:secureBoot')}` : mode
}

function Packages({ packages }: { packages: readonly Package[] }) {
  const t = useT()
  const [opened, setOpened] = useState(false)
  const [searchText, setSearchText] = useState('')
  const columns = useMemo(() => toColumns(t), [t])
  const shown = packages.filter(({ Package, Title = '', Version = '' }) =>
    `${Package} ${Title} ${Version}`.toLowerCase().includes(searchText.toLowerCase()),
  )
  if (!opened)
    return (
      <div className="flex flex-wrap items-center gap-2">
        <Button size="small" onClick={() => setOpened(true)}>
          {t('node:packagesAll', { count: packages.length })}
        </Button>
      </div>
    )
  return (
    <div>
      <FilterBar>
        <SearchBox
          searchText={searchText}
          onSearch={setSearchText}
          placeholder={t('node:packageSearch')}
          label={t('node:packageSearch')}
        />
      </FilterBar>
      {shown.length === 0 ? (
        <p className="text-sm text-ink-2">{t('noRow')}</p>
      ) : (
        <DataTable
          label={t('node:packages')}
          dense
          columns={columns}
          rows={shown}
          keyOf={(pkg) => pkg.Package}
          isOld={(pkg) => pkg.CurrentState !== 'Installed'}
        />
      )}
    </div>
  )
}

const toColumns = (t: T): Column<Package>[] => [
  {
    id: 'package',
    head: t('node:packages'),
    width: '18rem',
    sortBy: (pkg) => pkg.Package,
    cell: (pkg) => <UntrustedText text={pkg.Package} max={80} mono />,
  },
  {
    id: 'version',
    head: t('node:version'),
    onPhone: 'beside',
    cell: (pkg) => <UntrustedText text={pkg.OldVersion ?? pkg.Version ?? '?'} max={60} mono />,
  },
  {
    id: 'title',
    head: '',
    onPhone: 'below',
    cell: (pkg) => (
      <span className="text-ink-2">
        <UntrustedText text={pkg.Title ?? ''} max={100} />
      </span>
    ),
  },
  {
    id: 'state',
    head: t('node:link'),
    onPhone: 'never',
    sortBy: (pkg) => pkg.CurrentState ?? null,
    cell: (pkg) => (
      <span className="text-ink-3">
        {pkg.CurrentState === 'Installed' ? (
          t('node:installed')
        ) : pkg.CurrentState === 'NotInstalled' ? (
          t('node:notInstalled')
        ) : (
          <UntrustedText text={pkg.CurrentState ?? '?'} max={24} />
        )}
      </span>
    ),
  },
]
