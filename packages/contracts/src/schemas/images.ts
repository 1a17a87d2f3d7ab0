import { z } from 'zod'
import { cluster, type Routes } from './fields.ts'

/** Templates, newer images from their vendors, and package mirrors. */
export const images = {
  measureMirror: {
    summary: 'Measure the speed of a package mirror',
    access: 'session',
    params: cluster.extend({ node: z.string().max(63), mirror: z.string().regex(/^[a-z]{1,20}$/) }),
    response: (r) => r.MirrorSpeed,
  },
  listTemplates: {
    summary: 'List templates with their origins and clones',
    access: 'token',
    params: cluster,
    response: (r) => r.TemplatesReply,
  },
  readImageNews: {
    summary: 'Check whether the vendor has a newer cloud image',
    access: 'token',
    params: cluster.extend({ image: z.string().regex(/^[a-z0-9.-]{1,60}$/) }),
    /** The image of a template, from its notes. */
    query: z.object({ build: z.string().max(500).optional(), sum: z.string().max(200).optional() }),
    response: (r) => r.ImageUpdateStatus,
  },
} as const satisfies Routes
