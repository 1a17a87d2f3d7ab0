import { cameOrWent, type ObjectVersion } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useNow } from '../api/index.ts'
import { useClusterId } from '../facts/index.ts'
import { useSpeech } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { runName } from '../runs/index.ts'
import { Entry, inSentence } from '../ui/index.ts'
import { ChangedLines } from './ChangedLines.tsx'
import { useObjects } from './objects.ts'
import { PutBack } from './PutBack.tsx'
import { interfacesCameOrWent, sayWhat, sayWhen } from './say-changed.ts'

/** `named`: the page is about another object, or about many. `atMost`: lines that are shown at once. */
type Props = { version: ObjectVersion; named: boolean; atMost?: number }

/** One change: who did what and when, the values before and after, and the way back. */
export function VersionEntry({ version, named, atMost }: Props) {
  const { t, locale } = useSpeech()
  const cluster = useClusterId()
  const now = useNow()
  const { nameOf, pageOf } = useObjects()
  const { kind, by, changes } = version
  const part = kind === 'network' && interfacesCameOrWent(changes)
  const did = part ? (`${part}Part` as const) : (cameOrWent(kind, changes) ?? 'changed')
  const words = { what: sayWhat(version, kind, t), time: sayWhen(version, { t, locale, now }) }
  return (
    <Entry aside={<PutBack version={version} />}>
      <p className="flex flex-wrap gap-x-3 text-sm wrap-anywhere">
        {named && (
          <Link {...pageOf(version)} className="link font-medium">
            {nameOf(version)}
          </Link>
        )}
        <span className={named ? undefined : 'font-medium'}>
          {by ? t(`versions:${did}By`, { ...words, user: inSentence(by.user, 60) }) : t(`versions:${did}`, words)}
        </span>
        {typeof by?.run === 'number' && (
          <Link {...paths.run(cluster, by.run)} className="link">
            {runName(by.run)}
          </Link>
        )}
      </p>
      <ChangedLines changes={changes} {...(atMost !== undefined && { atMost })} />
    </Entry>
  )
}
