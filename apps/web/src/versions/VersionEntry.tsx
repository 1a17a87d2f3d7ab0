import { addedOrRemoved, type ObjectVersion } from '@steward/contracts'
import { isRawLxcKey } from '@steward/pve-format'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { useNow } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { useLocale } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { runLabel } from '../runs/index.ts'
import { Entry, sanitizeInlineName } from '../ui/index.ts'
import { ChangedLines } from './ChangedLines.tsx'
import { interfacesAddedOrRemoved, describeChangedSettings, describeChangeTime } from './describe-change.ts'
import { useVersionedObjectLabels } from './objects.ts'
import { RevertButton } from './RevertButton.tsx'

/** `named`: the page is about another object, or about many. `limit`: lines that are shown at once. */
type Props = {
  version: ObjectVersion
  named: boolean
  limit?: number
  /** Replaces the changed lines. */
  children?: ReactNode
}

/** One change of settings: who made it and when, the values before and after, and the Revert button. */
export function VersionEntry({ version, named, limit, children }: Props) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const now = useNow()
  const { nameOf, pageOf } = useVersionedObjectLabels()
  const { kind, by, changes } = version
  const part = kind === 'network' && interfacesAddedOrRemoved(changes)
  const did = part ? (`${part}Part` as const) : (addedOrRemoved(kind, changes) ?? 'changed')
  const speech = { t, locale, now }
  const { partlyBy = [] } = version
  const unnamed = changes.filter(({ key }) => !partlyBy.some(({ keys }) => keys.includes(key)))
  const textParams = {
    what: describeChangedSettings({ changes: unnamed }, kind, t),
    time: describeChangeTime(version, speech),
  }
  const sentences = [
    ...partlyBy.map(({ user, at, keys }) =>
      t('versions:changedBy', {
        user: sanitizeInlineName(user, 60),
        what: describeChangedSettings({ changes: changes.filter(({ key }) => keys.includes(key)) }, kind, t),
        time: describeChangeTime({ ...version, after: at, at }, speech),
      }),
    ),
    ...(unnamed.length === 0
      ? []
      : [
          by
            ? t(`versions:${did}By`, { ...textParams, user: sanitizeInlineName(by.user, 60) })
            : t(`versions:${did}`, textParams),
        ]),
  ]
  return (
    <Entry aside={<RevertButton version={version} />}>
      <p className="flex flex-wrap gap-x-3 text-sm wrap-anywhere">
        {named && (
          <Link {...pageOf(version)} className="link font-medium">
            {nameOf(version)}
          </Link>
        )}
        {sentences.map((sentence) => (
          <span key={sentence} className={named ? undefined : 'font-medium'}>
            {sentence}
          </span>
        ))}
        {typeof by?.run === 'number' && (
          <Link {...paths.run(cluster, by.run)} className="link">
            {runLabel(by.run)}
          </Link>
        )}
      </p>
      {children ?? <ChangedLines changes={changes} {...(limit !== undefined && { limit })} />}
      {kind === 'guest' && changes.some(({ key }) => isRawLxcKey(key)) && (
        <p className="text-sm wrap-anywhere text-ink-2">{t('versions:rawLines', { vmid: version.subject })}</p>
      )}
    </Entry>
  )
}
