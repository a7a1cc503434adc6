/// <reference types="vitepress/client" />
import './tables.css';

export { default } from 'vitepress/theme';
