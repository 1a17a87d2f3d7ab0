import { lastWords, oneOf, readFrame, shortName, type Frame } from '../frame.ts'
import { maskLogLine } from '../mask-log.ts'
import { byFirstWord, isDigest, readImages } from './rows.ts'
import type { ApplicationJob, PulledImage } from '../../../reader/application-reports.ts'

const maxLogLength = 4000

function pulledImages(frame: Frame): PulledImage[] {
  const images = readImages(frame.section('images'))
  const described = (id: string) => ({ id, version: images.get(id)?.version ?? null })
  return (frame.section('services') ?? []).slice(0, 300).flatMap((line) => {
    const [service = '', , image = '', from = '', to = '', digest = ''] = line.split(' ')
    if (!isDigest(from) || !isDigest(to) || from === to) return []
    return {
      service: shortName(service),
      image: image.slice(0, 400).toWellFormed(),
      from: described(from),
      to: { ...described(to), digest: isDigest(digest) ? digest : null },
    }
  })
}

function tagsOf(frame: Frame, images: readonly PulledImage[]): ApplicationJob['tags'] {
  const named = byFirstWord(frame.section('tags'))
  // Two services can have run different images under one tag, which can only name one of them again.
  const allName = (side: 'from' | 'to') =>
    images.every(({ image }) => images.some((one) => one.image === image && one[side].id === named.get(image)?.[0]))
  if (images.length === 0) return null
  return allName('from') ? 'old' : allName('to') ? 'new' : null
}

/** Reads the output of the verbs `app-start` and `app-state`; null if it is no whole report. */
export function parseApplicationJob(output: string): ApplicationJob | null {
  const frame = readFrame(output, 'app-state')
  const state = oneOf(['none', 'running', 'succeeded', 'failed', 'changed', 'cut-off'], frame?.fact('state'))
  if (!frame || !state) return null
  const images = pulledImages(frame)
  const log = lastWords((frame.section('log') ?? []).slice(-200).map(maskLogLine), maxLogLength)
  return { state, images, tags: tagsOf(frame, images), log }
}
