import { type ChangeEvent, useRef, useState } from 'react'
import { formatSize } from '../../../format/index.ts'
import { useT } from '../../../messages/index.ts'
import { Button, cleanText } from '../../../ui/index.ts'

/** The file size limit. A phone photo is about 5 MB, and decoding a much larger image may crash the tab. */
const maxBytes = 15 * 1024 * 1024
/** The stored size in pixels. Photos are shown at 96 px at most, on screens with double pixel density. */
const side = 160

type Props = { photo: string | null; onChange: (photo: string | null) => void }

/** Uploads a custom photo for a tile. It is downscaled in the browser, so that nothing large is sent or stored. */
export function PhotoField({ photo, onChange }: Props) {
  const t = useT()
  const input = useRef<HTMLInputElement>(null)
  const [problem, setProblem] = useState('')
  const choose = async ({ target }: ChangeEvent<HTMLInputElement>) => {
    const file = target.files?.[0]
    target.value = ''
    if (!file) return
    const name = cleanText(file.name, 60).plain
    if (file.size > maxBytes)
      return setProblem(t('boards:photoLarge', { name, size: formatSize(file.size), most: formatSize(maxBytes) }))
    const small = await shrink(file).catch(() => null)
    setProblem(small === null ? t('boards:photoOdd', { name }) : '')
    if (small !== null) onChange(small)
  }
  return (
    <div className="grid justify-items-start gap-1.25">
      <p className="text-sm font-medium">{t('boards:photo')}</p>
      <div className="flex flex-wrap items-center gap-2">
        {photo !== null && <img src={photo} alt="" className="size-9 rounded-md object-cover" />}
        <input
          ref={input}
          type="file"
          accept="image/*"
          className="sr-only"
          tabIndex={-1}
          aria-label={t('boards:photoChoose')}
          onChange={(event) => void choose(event)}
        />
        <Button onClick={() => input.current?.click()}>{t('boards:photoChoose')}</Button>
        {photo !== null && (
          <Button variant="quiet" onClick={() => onChange(null)}>
            {t('boards:photoRemove')}
          </Button>
        )}
      </div>
      <p className="text-sm text-critical empty:hidden" role="alert">
        {problem}
      </p>
    </div>
  )
}

/** Crops an image to its central square and downscales it. */
async function shrink(file: File): Promise<string> {
  const picture = await createImageBitmap(file)
  const cut = Math.min(picture.width, picture.height)
  const canvas = document.createElement('canvas')
  canvas.width = side
  canvas.height = side
  const [x, y] = [(picture.width - cut) / 2, (picture.height - cut) / 2]
  canvas.getContext('2d')?.drawImage(picture, x, y, cut, cut, 0, 0, side, side)
  picture.close()
  // Safari cannot encode WebP and returns PNG, which is too large for a photo.
  const small = canvas.toDataURL('image/webp', 0.8)
  return small.startsWith('data:image/webp') ? small : canvas.toDataURL('image/jpeg', 0.8)
}
