import { useSortable } from '@dnd-kit/sortable'
import { type BoardPreview, type BoardTile, type TileAction, tileActions, tilePictures } from '@steward/contracts'
import { useState } from 'react'
import { useT } from '../../../messages/index.ts'
import {
  TextAreaField,
  CheckField,
  cleanText,
  cx,
  innerInputClass,
  inputBoxClass,
  IconButton,
  SelectField,
} from '../../../ui/index.ts'
import { offeredActions } from './offered-actions.ts'
import { PhotoField } from './PhotoField.tsx'
import { TileStatus } from './TileStatus.tsx'
import { type TileSubjectChoices, TileSubjectsField } from './TileSubjectsField.tsx'

type Props = {
  tile: BoardTile
  choices: TileSubjectChoices
  preview: BoardPreview | undefined
  onChange: (tile: BoardTile) => void
  onRemove: () => void
}

export function TileEditor({ tile, choices, preview, onChange, onRemove }: Props) {
  const t = useT()
  const { setNodeRef, setActivatorNodeRef, attributes, listeners, transform, transition, isDragging } = useSortable({
    id: tile.id,
  })
  const name = cleanText(tile.name, 40).plain
  const change = (patch: Partial<BoardTile>) => onChange({ ...tile, ...patch })
  const [isOpen, setOpen] = useState(tile.watches.length === 0)
  return (
    <li
      ref={setNodeRef}
      className={cx('border-t border-line bg-ground py-1.5 first:border-t-0', isDragging && 'relative z-1 shadow-pop')}
      style={{ transform: transform ? `translate3d(0, ${transform.y}px, 0)` : undefined, transition }}
    >
      <div className="grid grid-cols-[auto_minmax(0,1fr)_auto_auto] items-center gap-x-3 gap-y-1 max-sm:gap-x-1 md:grid-cols-[auto_12rem_minmax(0,1fr)_auto_auto]">
        <button
          type="button"
          ref={setActivatorNodeRef}
          {...attributes}
          {...listeners}
          className="grid size-9 cursor-grab touch-none place-items-center rounded-md text-ink-3 hover:bg-hover touch:size-11"
          aria-label={t('boards:move', { name })}
        >
          <span aria-hidden>⠿</span>
        </button>
        <div className={inputBoxClass}>
          <input
            className={innerInputClass}
            aria-label={t('boards:tileName')}
            placeholder={t('boards:tileName')}
            value={tile.name}
            maxLength={40}
            required
            onChange={(event) => change({ name: event.target.value })}
          />
        </div>
        <TileStatus tile={tile} choices={choices} preview={preview} />
        <IconButton
          icon="pencil"
          label={t('boards:detailsOf', { name })}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        />
        <IconButton icon="x" label={t('boards:removeTile', { name })} onClick={onRemove} />
      </div>
      {isOpen && <TileDetails tile={tile} choices={choices} change={change} />}
    </li>
  )
}

type DetailsProps = Pick<Props, 'tile' | 'choices'> & { change: (patch: Partial<BoardTile>) => void }

function TileDetails({ tile, choices, change }: DetailsProps) {
  const t = useT()
  const toggle = (action: TileAction, isAllowed: boolean) =>
    change({
      actions: tileActions.filter((candidate) => (candidate === action ? isAllowed : tile.actions.includes(candidate))),
    })
  const hasGuests = tile.watches.some(({ kind }) => kind === 'guest')
  return (
    <div className="grid max-w-160 content-start gap-3 py-3 ps-12">
      <TileSubjectsField
        watches={tile.watches}
        choices={choices}
        onChange={(watches) =>
          change({ watches, ...(!watches.some(({ kind }) => kind === 'guest') && { actions: [] }) })
        }
      />
      {hasGuests && (
        <fieldset>
          <legend className="text-sm font-medium">{t('boards:actions')}</legend>
          <div className="flex flex-wrap gap-x-5">
            {offeredActions(tile, choices.guests).map((action) => (
              <CheckField
                key={action}
                label={t(`boards:action-${action}`)}
                checked={tile.actions.includes(action)}
                onChange={(event) => toggle(action, event.target.checked)}
              />
            ))}
          </div>
        </fieldset>
      )}
      <SelectField
        label={t('boards:picture')}
        value={tile.picture}
        onChange={(event) =>
          change({ picture: tilePictures.find((name) => name === event.target.value) ?? tile.picture })
        }
      >
        {tilePictures.map((picture) => (
          <option key={picture} value={picture}>
            {t(`boards:picture-${picture}`)}
          </option>
        ))}
      </SelectField>
      <PhotoField photo={tile.photo} onChange={(photo) => change({ photo })} />
      <TextAreaField
        label={t('boards:help')}
        rows={1}
        maxLength={300}
        value={tile.help}
        onChange={(event) => change({ help: event.target.value })}
      />
      <CheckField
        label={t('boards:caredFor')}
        checked={tile.isCaredFor}
        onChange={(event) => change({ isCaredFor: event.target.checked })}
      />
    </div>
  )
}
