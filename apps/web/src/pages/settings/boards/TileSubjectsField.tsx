import type { TileSubject } from '@steward/contracts'
import { useT } from '../../../messages/index.ts'
import { IconButton, SelectField } from '../../../ui/index.ts'
import { AddTileUrl } from './AddTileUrl.tsx'
import { type TileSubjectChoice, tileSubjectKey } from './use-subjects.ts'

const groups = ['guests', 'nodes', 'storages', 'backups'] as const
export type TileSubjectChoices = Readonly<Record<(typeof groups)[number], readonly TileSubjectChoice[]>>
type Props = {
  watches: readonly TileSubject[]
  choices: TileSubjectChoices
  onChange: (watches: TileSubject[]) => void
}

/** The subjects whose state a tile shows. */
export function TileSubjectsField({ watches, choices, onChange }: Props) {
  const t = useT()
  const all = groups.flatMap((group) => choices[group])
  const taken = new Set(watches.map(tileSubjectKey))
  const nameOf = (subject: TileSubject) =>
    subject.kind === 'guest' && subject.isReplaced
      ? t('boards:replacedGuest', { vmid: subject.id })
      : (all.find((tileSubject) => tileSubjectKey(tileSubject) === tileSubjectKey(subject))?.name ?? subject.id)
  const add = (key: string) => {
    const chosen = all.find((tileSubject) => tileSubjectKey(tileSubject) === key)
    if (chosen) onChange([...watches, { cluster: chosen.cluster, kind: chosen.kind, id: chosen.id }])
  }
  const pages = choices.guests.flatMap((guest) => {
    const { cluster, id: vmid, webPage: url } = guest
    const isOffered = url && taken.has(tileSubjectKey(guest)) && !watches.some(({ id }) => id === url)
    return isOffered ? [{ url, pageOf: { cluster, vmid } }] : []
  })
  return (
    <div className="grid content-start gap-2">
      {watches.length > 0 && (
        <ul className="flex flex-wrap items-center gap-x-4 text-sm" aria-label={t('boards:watches')}>
          {watches.map((subject) => (
            <li key={tileSubjectKey(subject)} className="flex min-w-0 items-center wrap-anywhere">
              {nameOf(subject)}
              <IconButton
                icon="x"
                label={t('boards:unwatch', { name: nameOf(subject) })}
                onClick={() => onChange(watches.filter((watch) => watch !== subject))}
              />
            </li>
          ))}
        </ul>
      )}
      <SelectField label={t('boards:watch')} value="" onChange={(event) => add(event.target.value)}>
        <option value="">{t('boards:choose')}</option>
        {groups.map((group) => (
          <optgroup key={group} label={t(`boards:${group}`)}>
            {choices[group]
              .filter((choice) => !taken.has(tileSubjectKey(choice)))
              .map((choice) => (
                <option key={tileSubjectKey(choice)} value={tileSubjectKey(choice)}>
                  {choice.name}
                </option>
              ))}
          </optgroup>
        ))}
      </SelectField>
      <AddTileUrl pages={pages} onAdd={(address) => onChange([...watches, address])} />
    </div>
  )
}
