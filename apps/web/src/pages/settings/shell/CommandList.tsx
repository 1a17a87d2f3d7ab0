import { useT } from '../../../messages/index.ts'

const can = [
  'unlock',
  'move',
  'services',
  'pvecm',
  'files',
  'ghost',
  'packages',
  'space',
  'guestUpdates',
  'guestInspection',
  'guestTests',
  'guestApplications',
  'attachments',
  'snippets',
  'look',
] as const
const cannot = ['shell', 'kill', 'self', 'root', 'proof'] as const

const listClass = 'grid max-w-[74ch] gap-2 leading-[1.45] *:border-s *:border-line-2 *:ps-4'

/** What Steward's key can and cannot do. */
export function CommandList() {
  const t = useT()
  return (
    <div className="grid gap-3 pb-3">
      <p>{t('channel:aboutFor')}</p>
      <ul className={listClass}>
        {can.map((what) => (
          <li key={what}>{t(`channel:can-${what}`)}</li>
        ))}
      </ul>
      <h2 className="font-semibold">{t('channel:cannot')}</h2>
      <ul className={listClass}>
        {cannot.map((what) => (
          <li key={what}>{t(`channel:cannot-${what}`)}</li>
        ))}
      </ul>
    </div>
  )
}
