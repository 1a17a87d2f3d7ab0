import { closestCenter, DndContext, KeyboardSensor, PointerSensor, useSensor, useSensors } from '@dnd-kit/core'
import { arrayMove, SortableContext, sortableKeyboardCoordinates, verticalListSortingStrategy } from '@dnd-kit/sortable'
import type { BoardPreview, BoardTile } from '@steward/contracts'
import { useT } from '../../../messages/index.ts'
import { newIdempotencyKey } from '../../../runs/index.ts'
import { Button, cleanText, Menu } from '../../../ui/index.ts'
import { tileFor } from './suggest.ts'
import { TileEditor } from './TileEditor.tsx'
import { UrlTestOutcome } from './UrlTest.tsx'
import { useApplicationTiles } from './use-application-tiles.ts'
import { tileSubjectKey, useTileSubjects } from './use-subjects.ts'

const empty: Omit<BoardTile, 'id'> = {
  name: '',
  picture: 'home',
  photo: null,
  watches: [],
  help: '',
  isCaredFor: false,
  actions: [],
}

type Props = { tiles: readonly BoardTile[]; preview: BoardPreview | undefined; onChange: (tiles: BoardTile[]) => void }

/** The tiles in their order, which is changed by dragging, or with the space bar and the arrow keys. */
export function TileList({ tiles, preview, onChange }: Props) {
  const t = useT()
  const { choices, running } = useTileSubjects()
  const applications = useApplicationTiles(choices.guests, (tile) => onChange([...tiles, tile]))
  const taken = new Set(tiles.flatMap(({ watches }) => watches.map(tileSubjectKey)))
  const suggested = running.filter(
    ({ row: { id }, cluster }) => !taken.has(tileSubjectKey({ cluster, kind: 'guest', id })),
  )
  const sensors = useSensors(
    useSensor(PointerSensor, { activationConstraint: { distance: 4 } }),
    useSensor(KeyboardSensor, { coordinateGetter: sortableKeyboardCoordinates }),
  )
  const placeOf = (id: string | number) => tiles.findIndex((tile) => tile.id === id)
  const said = (key: 'lifted' | 'moved' | 'dropped', id: string | number, over = id) => {
    const name = cleanText(tiles[placeOf(id)]?.name ?? '', 40).plain
    return t(`boards:${key}`, { name, place: placeOf(over) + 1, count: tiles.length })
  }
  return (
    <div className="grid gap-4">
      {tiles.length > 0 && (
        <DndContext
          sensors={sensors}
          collisionDetection={closestCenter}
          onDragEnd={({ active, over }) => {
            if (over && over.id !== active.id) onChange(arrayMove([...tiles], placeOf(active.id), placeOf(over.id)))
          }}
          accessibility={{
            screenReaderInstructions: { draggable: t('boards:howToMove') },
            announcements: {
              onDragStart: ({ active }) => said('lifted', active.id),
              onDragOver: ({ active, over }) => said('moved', active.id, over?.id),
              onDragEnd: ({ active, over }) => said('dropped', active.id, over?.id),
              onDragCancel: ({ active }) => said('dropped', active.id),
            },
          }}
        >
          <SortableContext items={tiles.map(({ id }) => id)} strategy={verticalListSortingStrategy}>
            <ul>
              {tiles.map((tile) => (
                <TileEditor
                  key={tile.id}
                  tile={tile}
                  preview={preview}
                  choices={choices}
                  onChange={(changed) =>
                    onChange(tiles.map((candidate) => (candidate.id === tile.id ? changed : candidate)))
                  }
                  onRemove={() => onChange(tiles.filter((candidate) => candidate.id !== tile.id))}
                />
              ))}
            </ul>
          </SortableContext>
        </DndContext>
      )}
      <div className="flex flex-wrap items-center gap-2">
        <Button icon="plus" onClick={() => onChange([...tiles, { ...empty, id: newIdempotencyKey() }])}>
          {t('boards:addTile')}
        </Button>
        {applications.items.length > 0 && (
          <Menu
            label={t('applications:addTile')}
            text={t('applications:addTile')}
            groups={() => [{ items: applications.items }]}
          />
        )}
        {suggested.length > 0 && (
          <Button
            onClick={() =>
              onChange([...tiles, ...suggested.map(({ row, cluster }) => tileFor(row, cluster, newIdempotencyKey()))])
            }
          >
            {t('boards:suggest')}
          </Button>
        )}
      </div>
      <UrlTestOutcome {...applications.outcome} />
    </div>
  )
}
