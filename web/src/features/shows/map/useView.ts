// Which part of a hall a canvas shows, and the gestures that change it: drag, pinch and tap.
import { type PointerEvent, type RefObject, useEffect, useMemo, useRef, useState } from 'react';
import type { View } from './draw';
import { type Box, pitch, type Point } from './hall';

const scale_max = 6;
const margin = 3 * pitch;
const tap_slack_px = 8;

type Camera = Point & { scale: number };
const whole: Camera = { x: 0, y: 0, scale: 0 };

const clamp = (value: number, min: number, max: number) => Math.max(min, Math.min(max, value));
const distance = (a: Point, b: Point) => Math.hypot(a.x - b.x, a.y - b.y);

function confined(camera: Camera, hall: Box, { width, height }: { width: number; height: number }): View {
  const fit = Math.min(width / (hall.right - hall.left + 2 * margin), height / (hall.bottom - hall.top + 2 * margin), scale_max);
  const scale = clamp(camera.scale, fit, scale_max);
  const inside = (at: number, from: number, to: number, pixels: number) => {
    const play = Math.max(0, (to - from) / 2 + margin - pixels / 2 / scale);
    return clamp(at, (from + to) / 2 - play, (from + to) / 2 + play);
  };
  return { x: inside(camera.x, hall.left, hall.right, width), y: inside(camera.y, hall.top, hall.bottom, height), scale, width, height };
}

export interface Viewport {
  view: View;
  isWhole: boolean;
  move: (change: (view: View) => Partial<Camera>) => void;
}

export function useView(canvas: RefObject<HTMLCanvasElement | null>, hall: Box): Viewport {
  const [size, setSize] = useState({ width: 1, height: 1 });
  const [camera, setCamera] = useState(whole);
  useEffect(() => {
    const element = canvas.current;
    if (!element) return;
    const observer = new ResizeObserver(() => setSize({ width: element.clientWidth || 1, height: element.clientHeight || 1 }));
    observer.observe(element);
    return () => observer.disconnect();
  }, [canvas]);
  const view = useMemo(() => confined(camera, hall, size), [camera, hall, size]);
  const move: Viewport['move'] = (change) =>
    setCamera((old) => {
      const shown = confined(old, hall, size);
      return { ...shown, ...change(shown) };
    });
  return { view, isWhole: view.scale <= confined(whole, hall, size).scale, move };
}

/** Where in the hall a pointer on the canvas is. */
export function pointOf(event: PointerEvent, view: View): Point {
  const box = event.currentTarget.getBoundingClientRect();
  return { x: view.x + (event.clientX - box.left - box.width / 2) / view.scale, y: view.y + (event.clientY - box.top - box.height / 2) / view.scale };
}

export type Handlers = Record<'onPointerDown' | 'onPointerMove' | 'onPointerUp' | 'onPointerCancel', (event: PointerEvent) => void>;

export function useGestures({ view, move }: Viewport, onTap: (at: Point, isTouch: boolean) => void): Handlers {
  const pointers = useRef(new Map<number, Point>());
  const travelled = useRef(0);
  const placeOf = (event: PointerEvent): Point => ({ x: event.clientX, y: event.clientY });
  return {
    onPointerDown(event) {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      pointers.current.set(event.pointerId, placeOf(event));
      travelled.current = pointers.current.size > 1 ? Infinity : 0;
    },
    onPointerMove(event) {
      const [from, to] = [pointers.current.get(event.pointerId), placeOf(event)];
      if (!from) return;
      const other = [...pointers.current.values()].find((each) => each !== from);
      const share = 1 / pointers.current.size;
      const zoom = other ? distance(to, other) / Math.max(1, distance(from, other)) : 1;
      pointers.current.set(event.pointerId, to);
      travelled.current += distance(from, to);
      move(({ x, y, scale }) => ({ x: x - (share * (to.x - from.x)) / scale, y: y - (share * (to.y - from.y)) / scale, scale: scale * zoom }));
    },
    onPointerUp(event) {
      if (!pointers.current.delete(event.pointerId) || travelled.current > tap_slack_px) return;
      onTap(pointOf(event, view), event.pointerType === 'touch');
    },
    onPointerCancel: (event) => void pointers.current.delete(event.pointerId),
  };
}
