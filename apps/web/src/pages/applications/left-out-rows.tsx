import type { T } from '../../messages/index.ts'
import { GuestName, type ReasonRow } from '../guest-updates/index.ts'
import { ApplicationName, UpdateText } from './cells.tsx'
import { applicationKey, type ApplicationLine } from './groups.ts'
import { GuestObstacle } from './GuestObstacle.tsx'
import { LastResult, needsAttention } from './LastResult.tsx'
import { listNames } from './names.ts'
import type { ApplicationList } from './use-applications.ts'

const maxNames = 30

const openResultOf = ({ last }: ApplicationLine) => (last && needsAttention(last) ? last : null)

/** The applications that the next update leaves out, with the reason. A guest that cannot be read is named once. */
export function leftOutRows(list: ApplicationList, cluster: string, t: T): ReasonRow[] {
  const { unread, unchecked, excluded, upToDate } = list
  const isRead = ({ vmid }: ApplicationLine) => unread.every((status) => status.vmid !== vmid)
  const noted = upToDate.filter(openResultOf)
  const quiet = upToDate.filter((line) => isRead(line) && !noted.includes(line)).map(({ name }) => name)
  const single = (line: ApplicationLine): ReasonRow => {
    const result = openResultOf(line)
    const isOff = unchecked.includes(line) && line.guest.state !== 'running'
    return {
      key: `${line.kind} ${applicationKey(line)}`,
      name: <ApplicationName line={line} />,
      text: (
        <div className="grid gap-1">
          {result && <LastResult result={result} />}
          {isOff ? t('guestUpdates:notRunning') : !noted.includes(line) && <UpdateText row={line} isLong />}
        </div>
      ),
    }
  }
  return [
    ...unread.map((status) => ({
      key: `applications ${status.vmid}`,
      name: (
        <>
          <GuestName line={status} cluster={cluster} />{' '}
          <span className="text-xs font-normal text-ink-3">{t('applications:title')}</span>
        </>
      ),
      text: <GuestObstacle guest={status.guest} status={status} />,
    })),
    ...[...noted, ...unchecked, ...excluded].filter((line) => isRead(line) || openResultOf(line)).map(single),
    ...(quiet.length > 0
      ? [
          {
            key: 'applications',
            name: t('applications:count', { count: quiet.length }),
            text: t('guestUpdates:upToDateList', { names: listNames(quiet, t, maxNames) }),
          },
        ]
      : []),
  ]
}
