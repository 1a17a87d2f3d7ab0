import { useMemo } from 'react'
import { ClusterFrame, useNodes } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { sanitizeInlineName, KeyValues, UntrustedText, Section } from '../../ui/index.ts'
import { listNames } from './names.ts'
import { Remark } from './Remark.tsx'
import { type NodesByVersion, groupNodesByVersion } from './versions.ts'

/** Whether the members run the same PVE; the page of the cluster has the rest. */
export function MixedVersions() {
  const t = useT()
  const nodes = useNodes()
  const versions = useMemo(() => groupNodesByVersion(nodes.rows), [nodes.rows])
  return (
    <Section label={t('quorum:versions')}>
      <ClusterFrame source={nodes}>
        <div className="grid content-start gap-4">
          <Said versions={versions} />
          {versions.groups.length > 1 && (
            <KeyValues
              rows={versions.groups.map(({ version, nodes: names }) => ({
                label: version === null ? t('quorum:versionsUnread') : sanitizeInlineName(version),
                value: <UntrustedText text={listNames(names, 40)} max={2000} />,
              }))}
            />
          )}
        </div>
      </ClusterFrame>
    </Section>
  )
}

function Said({ versions: { kind, groups } }: { versions: NodesByVersion }) {
  const t = useT()
  if (kind === 'unread')
    return (
      <Remark mark="unknown" tone="unknown">
        {t('quorum:versionsUnread')}
      </Remark>
    )
  if (kind === 'same')
    return (
      <p className="text-sm">{t('quorum:versionsSame', { version: sanitizeInlineName(groups[0]?.version ?? '?') })}</p>
    )
  if (kind === 'some') {
    const [known] = groups
    const all = groups.reduce((sum, { nodes }) => sum + nodes.length, 0)
    const params = { count: known?.nodes.length ?? 0, all, version: sanitizeInlineName(known?.version ?? '?') }
    return <p className="text-sm">{t('quorum:versionsSome', params)}</p>
  }
  return kind === 'major' ? (
    <Remark mark="warn" tone="warn">
      {t('quorum:versionsMajor')}
    </Remark>
  ) : (
    <Remark mark="notice">{t('quorum:versionsDiffer')}</Remark>
  )
}
