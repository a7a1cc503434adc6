// Which part of a hall a canvas shows, and the gestures that change it: drag, pinch and tap.
import { type PointerEvent, type RefObject, useEffect, useMemo, useRef, useState } from 'react';
import type { View } from './draw';
import { type Hall, pitch, type Point } from './hall';

const scale_max = 6;
const margin = 3 * pitch;
const tap_slack_px = 8;

type Camera = Point & { scale: number };
const whole: Camera = { x: 0, y: 0, scale: 0 };

const clamp = (value: number, min: number, max: number) => Math.max(min, Math.min(max, value));
const distance = (a: Point, b: Point) => Math.hypot(a.x - b.x, a.y - b.y);

function confined(camera: Camera, hall: Hall, { width, height }: { width: number; height: number }): View {
  const fit = Math.min(width / (hall.width + 2 * margin), height / (hall.height + 2 * margin), scale_max);
  const scale = clamp(camera.scale, fit, scale_max);
  const inside = (at: number, extent: number, pixels: number) => {
    const play = Math.max(0, extent / 2 + margin - pixels / 2 / scale);
    return clamp(at, extent / 2 - play, extent / 2 + play);
  };
  return { x: inside(camera.x, hall.width, width), y: inside(camera.y, hall.height, height), scale, width, height };
}

export interface Viewport {
  view: View;
  isWhole: boolean;
  move: (change: (view: View) => Partial<Camera>) => void;
}

export function useView(canvas: RefObject<HTMLCanvasElement | null>, hall: Hall): Viewport {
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

type Handlers = Record<'onPointerDown' | 'onPointerMove' | 'onPointerUp' | 'onPointerCancel', (event: PointerEvent) => void>;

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
      const box = event.currentTarget.getBoundingClientRect();
      const x = view.x + (event.clientX - box.left - box.width / 2) / view.scale;
      const y = view.y + (event.clientY - box.top - box.height / 2) / view.scale;
      onTap({ x, y }, event.pointerType === 'touch');
    },
    onPointerCancel: (event) => void pointers.current.delete(event.pointerId),
  };
}
